// Every variable is filled with a pattern before it is used (meson.build). This spares one that is
// large, is made for each event, and of which nothing is read that was not written.
#pragma once

#if __has_attribute(uninitialized)
#define WRITTEN_BEFORE_READ __attribute__((uninitialized))
#else
#define WRITTEN_BEFORE_READ
#endif
