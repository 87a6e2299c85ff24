/**
 * The clocks of a host.
 *
 * Fault model: the rate of a monotonic clock is constant between two events of the plan, but may be too fast
 * or too slow. It never jumps or goes back, and continues during pauses, crashes and restarts. The scenario
 * limits its drift (ρ). Leases and timers may rely on that limit alone. A wall clock drifts in the same way,
 * starts wrong, and may be set to any value at any time, as by an operator or a daemon.
 *
 * All arithmetic is on integers: local(t) = base + (t − t0) + trunc((t − t0) · ppm / 10^6), exact as long as
 * (t − t0) · ppm is below 2^53 (250 hours at 1 %).
 */
export class HostClock {
  /** The current drift in parts per million. */
  driftPpm: number;
  private changedAt = 0;
  private localBase: number;
  private readonly origin: number;
  private wallOffset: number;

  /**
   * @param driftPpm rate 1 + driftPpm/10^6; above −10^6
   * @param wallOffsetUs the wall clock at virtual time 0
   * @param originUs the monotonic clock at virtual time 0. It differs between hosts, so that comparing their
   *   clocks fails
   */
  constructor(driftPpm: number, wallOffsetUs: number, originUs: number) {
    this.driftPpm = checked(driftPpm);
    this.localBase = originUs;
    this.origin = originUs;
    this.wallOffset = wallOffsetUs;
  }

  /** The monotonic clock at virtual time `nowUs`, which must not be before the last change of the rate. */
  monotonicAt(nowUs: number): number {
    return this.localBase + this.passed(nowUs - this.changedAt);
  }

  /** The wall clock at virtual time `nowUs`. */
  wallAt(nowUs: number): number {
    return this.wallOffset + this.monotonicAt(nowUs) - this.origin;
  }

  /**
   * The first microsecond of virtual time at which the monotonic clock has reached `localUs`, if its rate
   * does not change again. Rounding down would wake a process too early, and it would set the same deadline
   * for ever.
   */
  worldTimeOf(localUs: number): number {
    const wanted = localUs - this.localBase;
    if (wanted <= 0) return this.changedAt;
    if (this.driftPpm === 0) return this.changedAt + wanted;
    // An estimate in doubles, corrected by the exact rule; the loops run a step or two.
    let elapsed = Math.floor((wanted * 1_000_000) / (1_000_000 + this.driftPpm));
    while (elapsed > 0 && this.passed(elapsed - 1) >= wanted) elapsed -= 1;
    while (this.passed(elapsed) < wanted) elapsed += 1;
    return this.changedAt + elapsed;
  }

  /** Changes the drift from `nowUs` on. The clock does not jump. */
  setDrift(driftPpm: number, nowUs: number): void {
    const local = this.monotonicAt(nowUs);
    this.localBase = local;
    this.changedAt = nowUs;
    this.driftPpm = checked(driftPpm);
  }

  /**
   * Both clocks move forward, as if this much time had passed. Only a script does it, to all hosts at once.
   */
  skip(us: number): void {
    this.localBase += us;
  }

  jumpWall(deltaUs: number): void {
    this.wallOffset += deltaUs;
  }

  /**
   * How far the clock advances in this virtual time. A negative drift is subtracted, because adding a
   * negative number could give −0, which V8 does not store as a small integer.
   */
  private passed(elapsed: number): number {
    const { driftPpm: ppm } = this;
    if (ppm < 0) return elapsed - Math.trunc((elapsed * -ppm) / 1_000_000);
    return elapsed + Math.trunc((elapsed * ppm) / 1_000_000);
  }
}

function checked(ppm: number): number {
  if (!Number.isSafeInteger(ppm) || ppm <= -1_000_000) {
    throw new Error(`a clock cannot drift by ${ppm} ppm: give an integer above -1000000`);
  }
  return ppm;
}
