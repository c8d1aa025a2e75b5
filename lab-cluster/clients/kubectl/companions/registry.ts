// The programs that many courses install beside kubectl.
import type { Tool } from '../../../unix/tool.ts';
import type { ClusterLink } from '../cluster-link.ts';
import { createCompanion } from './companion.ts';
import { kubectx } from './kubectx.ts';
import { kubens } from './kubens.ts';
import { stern } from './stern.ts';

export function createCompanions(link: ClusterLink): readonly Tool[] {
  return [kubectx, kubens, stern].map((companion) => createCompanion(link, companion));
}
