/**
 * Records which episodes had an effect. A partition that cuts no message, a crash of an idle process, or a
 * full disk without writes shows no more than a run without faults.
 */
import type { LinkQuality } from './faults.ts';

/** One episode, until it has had an effect or has ended. */
export class Touch {
  happened = false;
  isOver = false;

  get isOpen(): boolean {
    return !this.happened && !this.isOver;
  }
}

/**
 * Events of a host that an episode can affect: it missed a message while it was down; an input waited while
 * it was paused; it handled an event by its clocks; an fsync began, or failed; the disk was full.
 */
export type Met = 'missed' | 'held' | 'worked' | 'syncing' | 'failed' | 'full';

/** Episodes that wait for an effect on a host. */
export class HostTouches {
  private readonly waiting: { readonly touch: Touch; readonly met: Met; readonly untilUs: number }[] = [];
  /** Check this before `meets`: usually nothing waits. */
  any = false;

  await(touch: Touch, met: Met, untilUs = Infinity): void {
    if (!touch.isOpen) return;
    this.waiting.push({ touch, met, untilUs });
    this.any = true;
  }

  meets(met: Met, nowUs: number): void {
    let kept = 0;
    for (const one of this.waiting) {
      if (one.met === met && one.touch.isOpen && nowUs < one.untilUs) one.touch.happened = true;
      if (one.touch.isOpen && nowUs < one.untilUs) this.waiting[kept++] = one;
    }
    this.waiting.length = kept;
    this.any = kept > 0;
  }
}

/** Effects on a message that only happened because episodes raised the rates of the plan. */
export interface Fate {
  readonly lostToRate: boolean;
  readonly copied: boolean;
  readonly heldBack: boolean;
}

/** Episodes that wait for a message on a link. */
export class LinkTouches {
  private waiting: { readonly touch: Touch; readonly change: LinkQuality | null }[] = [];

  /** @param change null: the link is cut */
  await(touch: Touch, change: LinkQuality | null): void {
    if (touch.isOpen) this.waiting.push({ touch, change });
  }

  /** The episode no longer affects the link. */
  forget(touch: Touch): void {
    this.waiting = this.waiting.filter((one) => one.touch !== touch);
  }

  /** A message was sent on the link. */
  meets(isCut: boolean, fate: Fate): void {
    for (const { touch, change } of this.waiting) {
      if (change === null) touch.happened = true;
      else if (isCut) continue;
      else if (
        ((change.delayUs ?? 0) > 0 && !fate.lostToRate) ||
        ((change.lossPpm ?? 0) > 0 && fate.lostToRate) ||
        ((change.duplicationPpm ?? 0) > 0 && fate.copied) ||
        ((change.reorderPpm ?? 0) > 0 && fate.heldBack)
      )
        touch.happened = true;
    }
    this.waiting = this.waiting.filter(({ touch }) => touch.isOpen);
  }

  get isEmpty(): boolean {
    return this.waiting.length === 0;
  }
}
