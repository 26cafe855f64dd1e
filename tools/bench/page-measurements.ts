/** The names of the measurements in `page.ts`. They are apart from it, so that the help loads no browser driver. */
export const pageMeasurements = ['tab', 'exercise', 'views', 'calm', 'apart', 'crowd', 'heap', 'crown'] as const;
export type PageMeasurement = (typeof pageMeasurements)[number];
