/** Programs were written against an `adjust` that returned nothing, and against one that returned a number. */
import { Node } from '../../../services/starter/typescript/lockstep.mjs';

export class ReturnsIt extends Node {
  override onTimer(): void {
    // biome-ignore lint/correctness/noVoidTypeReturn: students write this.
    return this.adjust(1);
  }
}

export class OverridesIt extends Node {
  override adjust(by: number): void {
    super.adjust(by / 2);
  }
}

export class UsesTheTime extends Node {
  readonly time: number = this.adjust(1) + 1;
}
