#!/usr/bin/env python3
"""Checks that the Kafka client rejects a corrupt batch. kafka-python must be importable."""
import sys
import unittest
from pathlib import Path

from kafka.consumer import fetcher
from kafka.errors import KafkaError
from kafka.record.memory_records import MemoryRecordsBuilder

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[3] / "kafka"))
import checksums  # noqa: E402


class ChecksumTest(unittest.TestCase):
    def test_only_an_intact_batch_is_delivered(self) -> None:
        checksums.enable()
        builder = MemoryRecordsBuilder(magic=2, compression_type=0, batch_size=512)
        builder.append(timestamp=1, key=b"log", value=b"246")
        builder.close()
        intact = bytes(builder.buffer())

        records = fetcher.MemoryRecords(intact)
        self.assertEqual([record.value for record in records.next_batch()], [b"246"])
        self.assertIsNone(records.next_batch())
        with self.assertRaises(KafkaError):
            fetcher.MemoryRecords(intact.replace(b"246", b"247")).next_batch()


unittest.main()
