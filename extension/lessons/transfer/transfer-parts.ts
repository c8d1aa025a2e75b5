// The parts of the course that an export, an import or a backup of the progress needs.
import type { HandIns } from '../../hand-in/hand-ins.ts';
import type { Home } from '../../home/home.ts';
import type { Catalog } from '../catalog.ts';
import type { ProgressStore } from '../progress-store.ts';
import type { CourseServices } from '../services.ts';

export interface TransferParts {
  readonly services: CourseServices;
  readonly catalog: Catalog;
  readonly progress: ProgressStore;
  readonly handIns: HandIns;
  readonly home: Home;
}
