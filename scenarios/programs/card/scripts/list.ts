/** Lists the scripts of a card: one for each gap between two steps and each fault. */
import { stepKey } from '../../../../properties/card/step-keys.ts';
import type { Stated } from '../options.ts';
import type { Setting } from '../setting.ts';
import { canHit, endsOf, gapsOf, lineOf, gapWords, type Gap } from './gaps.ts';
import type { LearntScene } from './learn-scenes.ts';
import { MAJORITY_FROM, outageRow, rowsByFault, scriptFaultsOf } from './rows.ts';
import type { Scene, Script, ScriptFault } from './script.ts';

export interface ListedScript {
  /** It is the same in every pass. */
  readonly key: string;
  readonly row: string;
  readonly script: Script;
  /** The seed of its world. Undefined: any will do. */
  readonly seed?: number;
  /** The fault hits these servers, and not the victim. */
  readonly servers?: readonly number[];
  /** It is the response to a renewal that is lost. */
  readonly isRenewal?: boolean;
}

/** In the order in which a budget should try them. */
export function scriptsOf(
  learnt: readonly LearntScene[],
  stated: Stated,
  setting: Setting,
  hostNames: readonly string[],
): readonly ListedScript[] {
  const working = learnt.filter(({ hasWorked }) => hasWorked);
  const all = working.flatMap((one) =>
    gapsOf(one.steps, one.scene, stated.kind).map((gap) => ({ one, gap })),
  );
  const gaps = all.filter((entry) => all.find(({ gap }) => gap.key === entry.gap.key) === entry);
  // A mistake that needs no fault may show in any script, whose step is then not to blame.
  const calm = learnt.flatMap(({ scene, mistakes }) => (scene.name === 'orphan' ? [] : mistakes));
  const failing = learnt.filter(({ mistakes }) => mistakes.length > 0).map((one) => withoutFault(one, calm));
  const ofFault = (fault: ScriptFault): readonly ListedScript[] =>
    withDistinctNames(
      gaps
        .filter(({ one, gap }) => canHit(fault, gap) && isTriedIn(one.scene, fault))
        .map(({ one, gap }) => atGap(gap, fault, one, [...new Set([...calm, ...one.mistakes])], stated)),
    );
  const [pauses = [], ...others] = scriptFaultsOf(setting).map(ofFault);
  return [
    ...pauses,
    ...failing,
    ...others.flat(),
    ...(working.length > 0 ? outages(setting, hostNames) : []),
  ];
}

/**
 * Rivals that write already show the damage that a fault leaves. Readers add only races, which need pauses.
 */
function isTriedIn({ name, rivals }: Scene, fault: ScriptFault): boolean {
  return rivals === 'write' || name === 'company' || fault === 'pause';
}

/** Only a seed can report a mistake, so the scene that has shown one is played again. */
function withoutFault(
  { scene, seed, fills, doomedUs }: LearntScene,
  calmMistakes: readonly string[],
): ListedScript {
  const key = JSON.stringify(scene);
  if (doomedUs === undefined)
    return { key, row: 'no-faults', seed, script: { scene, aim: { name: key, fills } } };
  const sentence = 'A holder was killed in its work, and the next caller came later';
  const step = {
    atUs: doomedUs,
    ends: [stepKey('inside', 'works')],
    sentence,
    isPause: false,
    line: '',
    calmMistakes,
  };
  const name = 'holding the lock, long before the next caller asks';
  return { key, row: rowsByFault.kill.id, seed, script: { scene, aim: { name, fills, step } } };
}

function atGap(
  gap: Gap,
  fault: ScriptFault,
  learnt: LearntScene,
  calmMistakes: readonly string[],
  { kind, readers = false }: Stated,
): ListedScript {
  const { scene, seed, fills } = learnt;
  const { name, sentence } = gapWords(gap, fault, learnt, kind, readers);
  const { atUs, phase, kind: stepKind } = gap.step;
  const step = {
    atUs,
    ends: endsOf(gap),
    sentence,
    isPause: fault === 'pause',
    line: lineOf(gap),
    calmMistakes,
  };
  return {
    key: `${fault} ${gap.key}`,
    row: rowsByFault[fault].id,
    seed,
    isRenewal: phase === 'keeps' && stepKind === 'sends',
    script: { scene, fault, moment: gap.moment, aim: { name, fills, step } },
  };
}

/** One line may send two scripts of Lua, which read the same. */
function withDistinctNames(scripts: readonly ListedScript[]): readonly ListedScript[] {
  return scripts.map((one, index) => {
    const { name } = one.script.aim;
    const earlier = scripts.slice(0, index).filter(({ script }) => script.aim.name === name).length;
    return earlier === 0 ? one : renamed(one, `${name}, variant ${earlier + 1}`);
  });
}

export function renamed(listed: ListedScript, name: string): ListedScript {
  return { ...listed, script: { ...listed.script, aim: { ...listed.script.aim, name } } };
}

/**
 * Each server is away once in silence, and once refusing connections, with as many others as a minority has.
 */
function outages(
  { serverHosts, failoverUs }: Setting,
  hostNames: readonly string[],
): readonly ListedScript[] {
  if (serverHosts.length < MAJORITY_FROM) return [];
  // A master, its replicas and the servers that watch them form no single quorum.
  const size = failoverUs > 0 ? 1 : (serverHosts.length - 1) >> 1;
  const scene = { name: 'outage', victim: 'write', rivals: 'write' } as const;
  return (['cut', 'kill'] as const).flatMap((fault) =>
    serverHosts.map((_, first): ListedScript => {
      const servers = [...serverHosts, ...serverHosts].slice(first, first + size);
      const name = `${servers.map((host) => hostNames[host]).join(' and ')} ${fault === 'cut' ? 'cut off' : 'killed'}`;
      return {
        key: name,
        row: outageRow.id,
        servers,
        script: { scene, fault, moment: 0, aim: { name, fills: false } },
      };
    }),
  );
}
