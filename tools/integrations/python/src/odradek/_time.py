"""Spans of virtual time, as tests state them."""

from datetime import timedelta

Duration = float | str | timedelta  # A number is in seconds.


def duration_text(duration: Duration) -> str:
    if isinstance(duration, str):
        return duration
    seconds = duration.total_seconds() if isinstance(duration, timedelta) else duration
    return f"{seconds:.9f}s"
