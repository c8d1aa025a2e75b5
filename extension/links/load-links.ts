// The build replaces this file with one that loads the support for links at the first call
// (scripts/lib/lazy-bundles.mjs).
import { Links } from './links.ts';

export function loadLinks(): typeof Links {
  return Links;
}
