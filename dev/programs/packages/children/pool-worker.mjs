import workerpool from 'workerpool';

workerpool.worker({
  square(n) {
    workerpool.workerEmit(`squaring ${n}`);
    return n * n;
  },
  pid: () => new Promise((resolve) => setTimeout(resolve, 20, process.pid)),
  fail() {
    throw new RangeError('too large');
  },
  crash: () => process.exit(7),
  hang: () => new Promise(() => {}),
});
