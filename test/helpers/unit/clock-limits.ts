/** The limits of the default settings, for tests that build a state or a logger by hand. */
import { clockLimitsOf } from '../../../shared/runtime/clock-limits.ts';
import { clockSettingsOf } from '../../../shared/runtime/node/clock-settings.ts';

export const realLimits = clockLimitsOf(clockSettingsOf({}), { clock: 'berkeley' });
export const largeLimits = clockLimitsOf(clockSettingsOf({ drifts: 'large' }), { clock: 'berkeley' });
