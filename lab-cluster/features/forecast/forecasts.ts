// The entry of the bundle that forecasts what Apply would do.
import { forecastRelease } from './forecast-release.ts';
import { forecastTexts } from './forecast-texts.ts';

export const forecasts = { forecastTexts, forecastRelease };
