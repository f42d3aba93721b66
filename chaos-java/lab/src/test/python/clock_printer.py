"""Runs the program in its arguments, and prints how far the wall clock of the process is off."""
import os
import runpy
import sys
import threading
import time


def print_offsets() -> None:
    printed = None
    while True:
        offset = time.time() - time.monotonic() - float(os.environ["TRUE_DIFFERENCE"])
        minutes = round(offset / 60)
        if minutes != printed:
            print(f"{minutes:+} min", flush=True)
            printed = minutes
        time.sleep(0.02)


print("started", flush=True)
threading.Thread(target=print_offsets, daemon=True).start()
sys.argv.pop(0)
runpy.run_path(sys.argv[0], run_name="__main__")
