import workerpool from 'workerpool';

workerpool.worker({
  fibonacci: function fibonacci(n) {
    return n < 2 ? n : fibonacci(n - 1) + fibonacci(n - 2);
  },
  count(to) {
    for (let n = 1; n <= to; n += 1) workerpool.workerEmit({ n });
    return 'counted';
  },
  never: () => new Promise(() => {}),
  fail() {
    throw Object.assign(new TypeError('bad input'), { code: 'BAD' });
  },
});
