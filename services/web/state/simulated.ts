/** Whether the page has a cluster of its own: without a control room there is no other, and an address may ask for it. */
import { parsePlace } from './place.ts';

export const isSimulated = import.meta.env.MODE === 'site' || parsePlace(location.hash).run !== undefined;
