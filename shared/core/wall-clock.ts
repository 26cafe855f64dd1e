/** The time of day on the console's host. True time stands still while that computer sleeps, but its wall clock does not. */

/** At the true time `atUs`, the wall clock was found to have jumped forward by `byUs`. */
export interface WallJump {
  readonly atUs: number;
  readonly byUs: number;
}

export interface WallClock {
  /** The wall clock minus true time, now. */
  readonly wallUs: number;
  readonly wallJumps?: readonly WallJump[] | undefined;
}

/** What the wall clock showed at a true time, in microseconds since 1970. */
export const wallTimeAt = ({ wallUs, wallJumps = [] }: WallClock, atUs: number): number =>
  wallJumps.reduce((us, jump) => (jump.atUs > atUs ? us - jump.byUs : us), wallUs + atUs);
