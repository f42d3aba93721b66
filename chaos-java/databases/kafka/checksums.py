"""Makes kafka-python's consumer verify the checksum of each batch.

Kafka leaves it to consumers to detect corruption on a broker's disk. Version 2.0.2 documents
check_crcs for that, but never reads it: https://github.com/dpkp/kafka-python, consumer/fetcher.py.
"""
from typing import Any

from kafka.consumer import fetcher
from kafka.errors import KafkaError
from kafka.record import MemoryRecords


class CheckedRecords(MemoryRecords):  # type: ignore[misc]
    def next_batch(self) -> Any:
        batch = super().next_batch()
        if batch is not None and not batch.validate_crc():
            raise KafkaError("a batch has a wrong checksum")
        return batch


def enable() -> None:
    fetcher.MemoryRecords = CheckedRecords
