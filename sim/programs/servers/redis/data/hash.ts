/** The values of types hash and set. */
import { readInteger } from '../numbers.ts';
import { NamedMap, NamedSet } from './names.ts';

export class Hash extends NamedMap<string> {
  /** See `updateForm`. */
  isCompact = true;
  longest = 0;

  copy(): Hash {
    const copy = new Hash();
    for (const [field, value] of this) copy.set(field, value);
    return Object.assign(copy, { isCompact: this.isCompact });
  }

  override set(field: string, value: string): this {
    super.set(field, value);
    this.longest = Math.max(this.longest, field.length, value.length);
    return this;
  }
}

export class Members extends NamedSet {
  /** See `updateForm`. */
  isCompact = true;
  hasOnlyIntegers = true;

  static of(members: Iterable<string>): Members {
    const set = new Members();
    for (const member of members) set.add(member);
    return set;
  }
  copy(): Members {
    return Object.assign(Members.of(this), { isCompact: this.isCompact });
  }

  override add(member: string): this {
    super.add(member);
    if (this.hasOnlyIntegers && readInteger(member) === undefined) this.hasOnlyIntegers = false;
    return this;
  }
}
