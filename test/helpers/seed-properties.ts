/**
 * Gives every property-based test a fixed seed, so that a run does not depend on chance. `PROPERTY_SEED=N` tries other
 * inputs.
 */
import * as fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env.PROPERTY_SEED || 1) });
