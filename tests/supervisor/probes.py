"""Programs for supervisor_test.cpp. The argument names a function, which asserts what it observes
and prints the values that must repeat. Port 7 echoes, port 8 refuses, and port 9 closes at once."""

import contextlib
import ctypes
import errno
import os
import select
import signal
import socket
import subprocess
import sys
import threading
import time

LARGE = bytes(range(256)) * 8192  # More than any pipe or socket buffer holds.


@contextlib.contextmanager
def takes(seconds):
    start = time.monotonic()
    yield
    assert seconds <= time.monotonic() - start + 0.02 < seconds + 0.1, time.monotonic() - start


@contextlib.contextmanager
def raises(kind):
    try:
        yield
    except kind:
        return
    raise AssertionError(f"no {kind}")


def timeouts():
    assert int(time.time()) == 1_700_000_000
    reader, _ = os.pipe()
    poll, epoll = select.poll(), select.epoll()
    poll.register(reader)
    epoll.register(reader)
    waits: tuple = (
        time.sleep,
        threading.Event().wait,
        epoll.poll,
        lambda seconds: poll.poll(seconds * 1000),
        lambda seconds: select.select([reader], [], [], seconds)[0],
        lambda seconds: signal.sigtimedwait([signal.SIGUSR1], seconds),
    )
    for wait in waits:
        with takes(3600):
            assert not wait(3600)
    with takes(0.1):  # A burst of work is not mistaken for a polling loop.
        for _ in range(100_000):
            time.time()
    end = time.time() + 5
    while time.time() < end:
        pass


def late_polls():
    waits: tuple = (
        select.epoll().poll,
        lambda seconds: select.poll().poll(seconds * 1000),
        lambda seconds: select.select([], [], [], seconds),
    )
    for wait in waits:
        for timeout, lateness in ((0.01, 0.0001), (0.25, 0.001), (30, 0.001)):
            deadline = time.monotonic() + timeout
            wait(timeout)
            assert lateness <= time.monotonic() - deadline < lateness + 0.0002
    writer = os.pipe()[1]
    writable, remaining = (ctypes.c_long * 16)(1 << writer), (ctypes.c_long * 2)(0, 500_000)
    assert ctypes.CDLL(None).select(writer + 1, None, writable, None, remaining) == 1
    assert abs(remaining[1] - 500_000) < 200


def wakeups():
    reader, writer = os.pipe()
    poll, epoll = select.poll(), select.epoll()
    poll.register(reader)
    epoll.register(reader)
    waits: tuple = (poll.poll, epoll.poll, lambda: select.select([reader], [], [], 9), lambda: True)
    for wait in waits:
        with takes(2):
            threading.Timer(2, os.write, (writer, b"x")).start()
            assert wait() and os.read(reader, 9) == b"x"
    with takes(2):
        threading.Timer(2, os.close, (writer,)).start()
        assert os.read(reader, 9) == b""


def randomness():
    with open("/dev/urandom", "rb") as device:
        print(device.read(8), os.urandom(8), hash("text"))


def identity():
    print(os.getpid(), os.getppid(), threading.get_native_id(), id(object()), os.times())
    assert os.path.samefile(f"/proc/{os.getpid()}", "/proc/self")
    with raises(ProcessLookupError):
        os.kill(int(os.environ["SUPERVISOR"]), 0)


def thread_order():
    def work(name):
        for _ in range(20):
            os.write(1, name)
            os.sched_yield()

    for name in (b"a", b"b", b"c", b"d"):
        threading.Thread(target=work, args=(name,)).start()


def private_directory():
    os.makedirs("/odradek/a/b")
    with open("/odradek/a/b/new", "w") as file:
        file.write("kept")
    os.rename("/odradek/a/b/new", "/odradek/file")
    assert sorted(os.listdir("/odradek")) == ["a", "file"]
    os.chdir("/odradek/a")
    assert os.getcwd() == os.readlink("/proc/self/cwd") == "/odradek/a"


def kernel_files():
    for name in ("meminfo", "loadavg", "uptime", "stat", "cpuinfo", "vmstat", "net/dev",
                 "self/statm", "self/status", "self/stat", "self/io", "sys/kernel/random/uuid"):
        with contextlib.suppress(FileNotFoundError), open("/proc/" + name) as file:
            print(file.read())
    assert os.statvfs("/odradek").f_bavail * 2 == os.statvfs("/odradek").f_blocks


def file_dates():
    with open("/odradek/log", "wb", 0) as file:
        time.sleep(100)
        file.write(b"x")
        time.sleep(100)
    assert int(os.stat("/odradek/log").st_mtime) == 1_700_000_100
    assert int(os.stat("/odradek").st_mtime) == 1_700_000_000
    print(os.stat("/odradek/log").st_ctime_ns, subprocess.check_output(["ls", "-l", "/odradek"]))


def timer_order():
    import ctypes

    libc, poller = ctypes.CDLL(None), select.epoll()
    timers = [libc.timerfd_create(time.CLOCK_REALTIME, 0) for _ in range(8)]
    for timer in timers:
        libc.timerfd_settime(timer, 1, (ctypes.c_long * 4)(0, 0, 1_700_003_600, 0), None)
        poller.register(timer)
    with takes(3600):
        assert [timer for timer, _ in poller.poll()] == timers


def children():
    assert subprocess.check_output(["sh", "-c", "cat | cat"], input=LARGE) == LARGE
    with takes(100):
        assert os.system("sleep 100 & sleep 50; wait; exit 3") == 3 << 8
    with takes(4), raises(subprocess.TimeoutExpired):
        subprocess.run(["sleep", "100"], timeout=4)
    with raises(FileNotFoundError):
        subprocess.run(["/no/such/file"])
    group = subprocess.Popen(["sleep", "100"], start_new_session=True)
    os.killpg(group.pid, signal.SIGTERM)
    assert group.wait() == -signal.SIGTERM


def process_pool():
    import multiprocessing

    with multiprocessing.get_context("fork").Pool(2) as pool, takes(20):
        pool.map(time.sleep, [10] * 4, 1)


def file_locks():
    import fcntl

    first, second = (open("/odradek/lock", "w") for _ in range(2))
    fcntl.flock(first, fcntl.LOCK_EX)
    with takes(1):
        threading.Timer(1, first.close).start()
        fcntl.flock(second, fcntl.LOCK_EX)


def signals():
    signal.signal(signal.SIGALRM, signal.default_int_handler)
    reader, _ = os.pipe()
    waits: tuple = (signal.pause, threading.Event().wait, lambda: os.read(reader, 1))
    for wait in waits:
        with takes(7), raises(KeyboardInterrupt):
            signal.alarm(7)
            wait()
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
    with takes(2):
        threading.Timer(2, os.kill, (os.getpid(), signal.SIGUSR1)).start()
        assert signal.sigwait([signal.SIGUSR1]) == signal.SIGUSR1
    # Only the second thread can receive this signal.
    reader, writer = os.pipe2(os.O_NONBLOCK)
    signal.signal(signal.SIGALRM, lambda *_: None)
    signal.set_wakeup_fd(writer)
    threading.Thread(target=time.sleep, args=(99,), daemon=True).start()
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGALRM])
    with takes(3):
        signal.alarm(3)
        select.select([reader], [], [])


def connections():
    with socket.create_connection(("localhost", 7)) as echo:
        assert echo.getpeername() == ("127.0.0.1", 7)
        assert echo.send(LARGE) == len(LARGE)
        assert echo.recv(len(LARGE), socket.MSG_WAITALL) == LARGE
        echo.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, (6).to_bytes(16, "little"))
        with takes(6), raises(BlockingIOError):
            echo.recv(1)
    for timeout in (None, 5):
        with takes(0), raises(ConnectionRefusedError):
            socket.create_connection(("127.0.0.1", 8), timeout)
    assert socket.create_connection(("127.0.0.1", 9)).recv(1) == b""


def event_loop():
    import asyncio

    async def echo(reader, writer):
        writer.write(await reader.readexactly(len(LARGE)))

    async def main():
        await asyncio.start_server(echo, "127.0.0.1", 8080)
        for port in (7, 8080):
            reader, writer = await asyncio.open_connection("127.0.0.1", port)
            writer.write(LARGE)
            assert await reader.readexactly(len(LARGE)) == LARGE

    asyncio.run(main())


def bad_address():
    import ctypes

    assert ctypes.CDLL(None, use_errno=True).nanosleep(8, 0) == -1
    assert ctypes.get_errno() == errno.EFAULT


def native_clocks():
    import ctypes
    import mmap

    code = mmap.mmap(-1, 4096, prot=mmap.PROT_READ | mmap.PROT_WRITE | mmap.PROT_EXEC)
    # rdtsc; ret, and mrs x0, cntvct_el0; ret
    code.write(bytes.fromhex({"x86_64": "0f31 c3", "aarch64": "40e03bd5 c0035fd6"}[os.uname()[4]]))
    print(ctypes.CFUNCTYPE(ctypes.c_uint)(ctypes.addressof(ctypes.c_char.from_buffer(code)))())
    time.sleep(2.5)
    value = (ctypes.c_long * 2)()
    libc = ctypes.CDLL(None)
    libc.gettimeofday(value, None)
    assert libc.time(None) == value[0] == 1_700_000_002 and value[1] // 100_000 == 5


def traps_with_blocked_signals():
    import ctypes
    import mmap

    code = mmap.mmap(-1, 4096, mmap.MAP_PRIVATE, mmap.PROT_READ | mmap.PROT_WRITE | mmap.PROT_EXEC)
    received = []
    signal.signal(signal.SIGSEGV, lambda number, _: received.append(number))
    # Functions that execute cpuid or read the cycle counter.
    functions = {"x86_64": ["53 31c0 0fa2 5bc3", "0f31 c3"], "aarch64": ["40e03bd5 c0035fd6"]}
    for function in functions[os.uname()[4]]:
        code.seek(0)
        code.write(bytes.fromhex(function))
        signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGSEGV])
        ctypes.CFUNCTYPE(None)(ctypes.addressof(ctypes.c_char.from_buffer(code)))()
        signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGSEGV])
        signal.raise_signal(signal.SIGSEGV)
        assert received.pop() == signal.SIGSEGV


def main_thread_exits_first():
    import ctypes

    threading.Timer(1, print, ["last thread"]).start()
    ctypes.CDLL(None).pthread_exit(None)


def crash_in_thread():
    threading.Timer(1, os.abort).start()
    time.sleep(9)


def work_after_polling():
    end = time.monotonic() + 3
    while time.monotonic() < end:
        pass
    for _ in range(20):
        time.sleep(0.001)
        readings = [time.monotonic() for _ in range(1000)]
    assert readings[-1] - readings[0] < 0.002, readings[-1] - readings[0]


def idle_event_loop():
    epoll, events = select.epoll(), ctypes.create_string_buffer(16)
    wait = ctypes.CDLL(None).epoll_pwait

    def tick():
        start = time.monotonic()
        wait(epoll.fileno(), events, 1, 1, None)
        return round((time.monotonic() - start) * 1000)

    ticks = [tick() for _ in range(1050)]
    assert set(ticks[:1000]) == {1} and max(ticks) == ticks[-1] == 21, ticks
    os.getpid()
    assert tick() == 1


def work_beside_polling():
    if os.fork() == 0:
        end = time.monotonic() + 3
        while time.monotonic() < end:
            pass
        os._exit(0)
    time.sleep(2)
    with takes(0.05):
        for _ in range(50_000):
            time.time()
    os.wait()


def spin():
    while True:
        pass


def named_pipe():
    os.mkfifo("/odradek/pipe")
    open("/odradek/pipe")


def other_host():
    assert socket.socket().connect_ex(("192.0.2.1", 10)) == errno.ENETUNREACH


def unsupported_call():
    os.chroot("/no/such/directory")


globals()[sys.argv[1]]()
