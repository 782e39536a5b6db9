"""Programs that must print the same natively and under the supervisor.

Without an argument, this lists them. They use only their own sockets, on loopback.
"""

import asyncio
import ctypes
import errno
import multiprocessing
import os
import resource
import select
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import time

PROBES = {}
LIBC = ctypes.CDLL(None, use_errno=True)
PARTS = [bytes([number]) * 700_000 for number in range(3)]  # Each exceeds the kernel's buffers.


def probe(function):
    PROBES[function.__name__] = function
    return function


def error_of(function, *arguments):
    try:
        return function(*arguments)
    except OSError as error:
        return errno.errorcode[error.errno]


def later(function, *arguments):
    threading.Timer(0.05, function, arguments).start()


def tcp_pair():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        client = socket.create_connection(listener.getsockname())
        return client, *listener.accept()


def transfer(reader, writer, write):
    received = []
    thread = threading.Thread(target=lambda: received.append(reader.read()))
    thread.start()
    with writer:
        count = write()
    thread.join()
    return count, received == [b"".join(PARTS)]


def interval(first, period=0.0):
    return struct.pack("4q", 0, int(period * 1e9), int(first), int(first % 1 * 1e9))


@probe
def blocking_writev():
    reader, writer = os.pipe()
    return transfer(open(reader, "rb"), open(writer, "wb"), lambda: os.writev(writer, PARTS))


@probe
def blocking_sendmsg():
    def send(writer, reader, *_):
        return transfer(reader.makefile("rb"), writer, lambda: writer.sendmsg(PARTS))

    return send(*socket.socketpair()), send(*tcp_pair())


@probe
def receive_all():
    client, server = socket.socketpair()
    client.send(b"abc")
    later(client.send, b"def")
    buffers = [bytearray(2), bytearray(3)]
    results = server.recvmsg_into(buffers, 0, socket.MSG_WAITALL)[0], buffers, server.recv(9)
    client, server = socket.socketpair(type=socket.SOCK_SEQPACKET)
    client.send(b"one")
    client.send(b"two")
    return results, server.recvmsg(6, 0, socket.MSG_WAITALL)[0]


@probe
def addresses():
    client, server, address = tcp_pair()
    server.sendto(b"xy", ("127.0.0.1", 1))
    with socket.socket() as unbound:
        errors = error_of(unbound.recv, 1), error_of(unbound.shutdown, socket.SHUT_RDWR)
    return (address == client.getsockname() == server.getpeername(),
            client.getpeername() == server.getsockname(), client.recvfrom(1),
            client.recvmsg(1), errors)


@probe
def port_before_and_after_its_listener():
    with socket.socket() as listener:
        listener.bind(("127.0.0.1", 0))
        address = listener.getsockname()
        results = [socket.socket().connect_ex(address)]
        listener.listen()
        results.append(socket.socket().connect_ex(address))
    return results, socket.socket().connect_ex(address)


@probe
def write_after_close():
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    results = []
    for is_blocking in (True, False):
        client, server, _ = tcp_pair()
        client.setblocking(is_blocking)
        server.close()
        results.append(os.write(client.fileno(), b"first"))
        time.sleep(0.05)
        results.append(error_of(client.send, b"second", socket.MSG_NOSIGNAL))
    client, server, _ = tcp_pair()
    client.shutdown(socket.SHUT_WR)
    return results, error_of(client.send, b"late", socket.MSG_NOSIGNAL)


@probe
def socket_options():
    options = [(socket.IPPROTO_TCP, socket.TCP_NODELAY), (socket.SOL_SOCKET, socket.SO_KEEPALIVE),
               (socket.SOL_SOCKET, socket.SO_REUSEADDR), (socket.IPPROTO_TCP, socket.TCP_KEEPCNT)]
    with socket.create_server(("127.0.0.1", 0)) as one:
        before = [one.getsockopt(*option) for option in options[:3]]
        for option in options:
            one.setsockopt(*option, 5)
        one.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 20_000)
        one.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("2q", 0, 20_000))
        options += [(socket.SOL_SOCKET, socket.SO_RCVBUF), (socket.SOL_SOCKET, socket.SO_TYPE)]
        return before, [one.getsockopt(*option) for option in options], error_of(one.accept)


@probe
def cpu_time():
    def readings():
        return (time.process_time(), time.thread_time(), os.times().user,
                resource.getrusage(resource.RUSAGE_SELF).ru_utime,
                time.clock_gettime(time.pthread_getcpuclockid(threading.get_ident())))

    start = readings()
    time.sleep(0.5)
    idle = [after - before < 0.25 for before, after in zip(start, readings())]
    while time.thread_time() < start[1] + 0.05:
        pass
    return idle, time.process_time() >= start[0] + 0.05, error_of(time.clock_gettime, 99)


@probe
def signal_sender():
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1, signal.SIGALRM])
    child = os.fork()
    if child == 0:
        os.kill(os.getppid(), signal.SIGUSR1)
        os._exit(0)
    sent = signal.sigwaitinfo([signal.SIGUSR1])
    signal.setitimer(signal.ITIMER_REAL, 0.01)
    alarm = signal.sigwaitinfo([signal.SIGALRM])
    return sent.si_pid == child, sent.si_code, sent.si_errno, alarm.si_pid, alarm.si_code


@probe
def job_control_handlers():
    handled = []
    signal.signal(signal.SIGTTIN, signal.SIG_IGN)
    os.kill(os.getpid(), signal.SIGTTIN)
    for number in (signal.SIGCONT, signal.SIGTTOU, signal.SIGTSTP):
        signal.signal(number, lambda received, _: handled.append(received))
        os.kill(os.getpid(), number)
    return handled


@probe
def stop_and_continue():
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as child:
        assert child.stdin and child.stdout
        child.send_signal(signal.SIGSTOP)
        time.sleep(0.1)
        os.write(child.stdin.fileno(), b"x")
        answered = bool(select.select([child.stdout], [], [], 0.2)[0])
        child.send_signal(signal.SIGCONT)
        return answered, child.stdout.read(1)


@probe
def timeout_command():
    return [subprocess.run(["timeout", limit, "sleep", duration]).returncode
            for limit, duration in (("600", "0.01"), ("0.1", "600"))]


@probe
def posix_timer():
    number = signal.SIGRTMIN + 1
    signal.pthread_sigmask(signal.SIG_BLOCK, [number])
    timer = ctypes.c_void_p()
    LIBC.timer_create(time.CLOCK_MONOTONIC, struct.pack("qii48x", 7, number, 0),
                      ctypes.byref(timer))
    LIBC.timer_settime(timer, 0, interval(0.01, 0.01), None)
    time.sleep(0.2)
    code = signal.sigwaitinfo([number]).si_code
    return code, LIBC.timer_getoverrun(timer) >= 10, LIBC.timer_delete(timer)


@probe
def timer_file():
    timer = LIBC.timerfd_create(time.CLOCK_MONOTONIC, 0)
    LIBC.timerfd_settime(timer, 0, interval(0.01, 0.01), None)
    results: list = [struct.unpack("q", os.read(timer, 8))[0] >= 1, error_of(os.read, timer, 4)]
    time.sleep(0.2)
    results.append(struct.unpack("q", os.read(timer, 8))[0] >= 10)
    poller = select.epoll()
    poller.register(timer, select.EPOLLIN | select.EPOLLET)
    for _ in range(2):  # Like Netty, this sets the timer again without reading it.
        deadline = time.monotonic() + 0.1
        LIBC.timerfd_settime(timer, 1, interval(deadline), None)
        results.append(len(poller.poll(9)) == 1 and time.monotonic() >= deadline - 1e-6)
    LIBC.timerfd_settime(timer, 0, interval(0), None)
    os.set_blocking(timer, False)
    return results, error_of(os.read, timer, 8)


@probe
def file_times():
    def is_recent(path):
        return abs(os.stat(path).st_mtime - time.time()) < 3

    with tempfile.TemporaryDirectory() as folder:
        path = os.path.join(folder, "file")
        with open(path, "wb", 0) as file:
            results = [is_recent(path), is_recent(folder)]
            changes: tuple = (lambda: file.write(b"x"), lambda: os.pwrite(file.fileno(), b"y", 0),
                              file.truncate, lambda: os.utime(path))
            for change in changes:
                os.utime(path, (5, 7))
                results.append(tuple(os.stat(path))[7:9])
                change()
                results.append(is_recent(file.fileno()))
        os.utime(folder, (5, 7))
        os.unlink(path)
        return results, is_recent(folder)


@probe
def own_process_files():
    with open("/proc/self/stat") as stat, open(f"/proc/{os.getpid()}/status") as status:
        fields = stat.read().split()
        values = dict(line.rstrip().split(":", 1) for line in status)
    return (int(fields[0]) == int(values["Pid"]) == int(os.readlink("/proc/self")) == os.getpid(),
            int(fields[3]) == int(values["PPid"]) == os.getppid())


@probe
def shared_memory():
    create, remove = 0o1600, 0
    LIBC.shmat.restype = ctypes.c_void_p
    segment = LIBC.shmget(0, 4096, create)
    value = ctypes.c_int.from_address(LIBC.shmat(segment, None, 0))
    if os.fork() == 0:
        ctypes.c_int.from_address(LIBC.shmat(segment, None, 0)).value = 42
        os._exit(0)
    os.wait()
    return value.value, LIBC.shmctl(segment, remove, None)


@probe
def shared_memory_directory():
    with tempfile.TemporaryDirectory(dir="/dev/shm") as folder:
        os.mkdir(os.path.join(folder, "inner"))
        return os.listdir(folder)


@probe
def process_libraries():
    async def run_child():
        return await (await asyncio.create_subprocess_exec("sleep", "0.05")).wait()

    with multiprocessing.get_context("fork").Pool(2) as pool:
        return pool.map(hex, [1, 2]), asyncio.run(run_child())


print(PROBES[sys.argv[1]]() if sys.argv[1:] else " ".join(PROBES))
