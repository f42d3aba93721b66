"""An HTTP client that reports every error as a definite failure, also after a write was sent."""
import http.client
import json
import os
import sys

connection = http.client.HTTPConnection(os.environ["LAB_ADDRESS"], timeout=float(sys.argv[1]))
print('{"ready":true}', flush=True)
for line in sys.stdin:
    try:
        connection.request("POST", "/", line.strip())
        print(json.dumps(json.load(connection.getresponse())), flush=True)
    except (OSError, http.client.HTTPException, ValueError):
        connection.close()
        print('{"fail":"careless"}', flush=True)
