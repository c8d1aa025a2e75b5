// Loads the forecasts of Apply. The build replaces this file (`scripts/lib/lazy-bundles.mjs`).
import { forecasts } from './forecasts.ts';

export function loadForecasts(): typeof forecasts {
  return forecasts;
}
