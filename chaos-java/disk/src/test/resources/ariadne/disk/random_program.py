"""run SEED DIRECTORY makes random calls, and prints them and the files. show DIRECTORY... prints
one line with the files of each directory."""
import ctypes
import itertools
import os
import random
import stat
import sys

BLOCK = 4096
libc = ctypes.CDLL(None)


def show(top):
    files = []
    for name in sorted(os.listdir(os.fsencode(top))):
        path = os.fsencode(top) + b"/" + name
        it = os.lstat(path)
        # Only times that the program has set are the same in both runs.
        entry = [name, oct(it.st_mode), it.st_uid, it.st_gid, it.st_nlink, min(it.st_mtime, 99)]
        if stat.S_ISREG(it.st_mode):
            with open(path, "rb") as file:
                runs = itertools.groupby(file.read())
            entry.append([(byte, len(list(run))) for byte, run in runs])
            entry += [os.getxattr(path, key) for key in os.listxattr(path) if key == "user.a"]
        elif stat.S_ISLNK(it.st_mode):
            entry.append(os.readlink(path))
        files.append(entry)
    print(files)


def call(kind: str, step: int, name: bytes, offset: int, length: int, folder: int) -> None:
    data, new = bytes([65 + step]) * length, b"new\xff%d" % step
    fd = os.open(name, os.O_RDWR | (os.O_DSYNC if kind == "dsync" else 0))
    if kind in ("write", "dsync"):
        os.pwrite(fd, data, offset)
        os.utime(fd)  # A write updates the inode only if the kernel's coarse clock has advanced.
    elif kind == "range":
        assert libc.sync_file_range(fd, ctypes.c_int64(offset), ctypes.c_int64(length), 7) == 0
        os.fsync(folder)  # A loop device has no cache that could lose the blocks.
    elif kind == "tmpfile":
        unnamed = os.open(".", os.O_TMPFILE | os.O_WRONLY, 0o644)
        os.write(unnamed, data)
        os.link(f"/proc/self/fd/{unnamed}", new, dst_dir_fd=folder)
    elif kind == "replace":
        os.write(os.open(new, os.O_CREAT | os.O_WRONLY, 0o644), data * 64)
        os.rename(new, name)
        os.fsync(folder)
    else:
        {
            "chmod": lambda: os.fchmod(fd, 0o600 + step),
            "chown": lambda: os.fchown(fd, step, step + 1),
            "utime": lambda: os.utime(fd, (step, step + 0.5)),
            "xattr": lambda: os.setxattr(fd, "user.a", data[:3]),
            "pipe": lambda: os.mkfifo(new),
            "socket": lambda: os.mknod(new, stat.S_IFSOCK | 0o600),
            "symlink": lambda: os.symlink(name, new),
            "link": lambda: os.link(name, new),
            "fsync": lambda: os.fsync(fd),
            "commit": lambda: os.fsync(folder),
            "syncfs": lambda: libc.syncfs(fd),
        }[kind]()


def run(seed, top):
    random.seed(seed)
    os.chdir(top)
    folder, names = os.open(".", os.O_RDONLY), [b"a", b"caf\xe9"]
    for name in names:
        os.write(os.open(name, os.O_CREAT | os.O_WRONLY, 0o644), b"0" * 2 * BLOCK)
    libc.syncfs(folder)
    kinds = "write " * 6 + "dsync range " * 2
    kinds += "tmpfile chmod chown utime xattr pipe socket symlink link fsync commit syncfs"
    for step, kind in enumerate(random.choices(kinds.split(), k=14) + ["replace"] * (seed % 3 == 0)):
        name = random.choice(names)
        size = os.path.getsize(name)
        offset, length = random.randint(0, size // BLOCK) * BLOCK, BLOCK
        if kind in ("write", "dsync") and random.random() < 0.5:
            offset = random.choice([size, random.randint(0, size)])
            length = random.randint(1, 2 * BLOCK)
        print(kind, name, offset, length, end="; ")
        call(kind, step, name, offset, length, folder)
    print()
    show(".")


if sys.argv[1] == "run":
    run(int(sys.argv[2]), sys.argv[3])
else:
    for directory in sys.argv[2:]:
        show(directory)
