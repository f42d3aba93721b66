// The data of the test: times in seconds, latencies in milliseconds.
const Data = (() => {
  const raw = JSON.parse(document.getElementById("data").textContent);
  const texts = raw.texts;
  const seconds = micros => micros / 1e6;
  const client = process => raw.clients > 0 && process >= 0 ? process % raw.clients : process;

  function operations(c) {
    return Array.from(c.process, (process, i) => ({
      process,
      client: client(process),
      start: seconds(c.invoke[i]),
      returned: c.latency[i] >= 0,
      latency: Math.max(0, c.latency[i]) / 1000,
      end: seconds(c.invoke[i] + Math.max(0, c.latency[i])),
      outcome: c.outcome[i],
      f: texts[c.f[i]],
      key: texts[c.key[i]],
      value: texts[c.value[i]],
      node: texts[c.node[i]],
      position: texts[c.position[i]],
      error: texts[c.error[i]]
    }));
  }

  const spans = list => list.map(s => ({ ...s, start: seconds(s.start), end: seconds(s.end) }));
  const micros = list => list.map(v => v < 0 ? null : Math.max(v, 1) / 1000);
  const points = operations(raw.points);
  points.forEach((p, i) => { p.represents = raw.represents[i]; });
  const width = seconds(raw.windows.width);
  const windows = raw.windows.p50.map((_, i) => ({
    start: i * width,
    end: Math.min((i + 1) * width, seconds(raw.end))
  }));

  return {
    end: seconds(raw.end),
    nodes: raw.nodes,
    unavailable: spans([raw.unavailable])[0],
    outage: seconds(raw.outage),
    points,
    allPoints: raw.allPoints,
    windows,
    windowWidth: width,
    p50: micros(raw.windows.p50),
    p95: micros(raw.windows.p95),
    p99: micros(raw.windows.p99),
    perSecond: raw.windows.perSecond,
    faults: spans(raw.faults),
    scenarios: spans(raw.scenarios),
    phases: raw.phases.filter(p => p.time < raw.end).map(p => ({ ...p, time: seconds(p.time) })),
    leaderships: spans(raw.leaderships),
    down: spans(raw.down),
    clocks: raw.clocks.map(c => {
      const segments = c.segments
        .map(s => s.time.map((t, i) => ({ time: seconds(t), millis: s.millis[i] })));
      return { node: c.node, sparse: c.sparse, segments, samples: segments.flat() };
    }),
    timelines: spans(raw.timelines)
      .map(t => ({ ...t, at: seconds(t.at), operations: operations(t.operations) })),
    counterexample: Counterexample.read(raw.counterexample),
    // The index of the window at a time.
    windowAt: t => Math.max(0, Math.min(windows.length - 1, Math.floor(t / width)))
  };
})();
