// Lists the tests that run inside the extension host. None depends on another.
import { assistance } from './assistance.ts';
import { badInput } from './bad-input.ts';
import { separateColumns } from './columns.ts';
import { consequences } from './consequences.ts';
import { inContainers } from './containers.ts';
import { courseCommands } from './course.ts';
import { customResources } from './custom-resources.ts';
import { editing } from './editing.ts';
import { etcdKeys } from './etcd-keys.ts';
import { keeping } from './keeping.ts';
import { links } from './links.ts';
import { simulatedTerminal } from './terminal.ts';
import { userImages } from './user-images.ts';
import type { SuiteTest } from './suite-test.ts';
import { realFiles } from './real-files.ts';
import { refactoring } from './refactoring.ts';
import { running } from './running.ts';
import { serving } from './serving.ts';
import { time } from './time.ts';

export const tests: readonly SuiteTest[] = [
  ...separateColumns,
  ...editing,
  ...running,
  ...consequences,
  ...serving,
  ...time,
  ...etcdKeys,
  ...userImages,
  ...badInput,
  ...inContainers,
  ...simulatedTerminal,
  ...assistance,
  ...refactoring,
  ...customResources,
  ...courseCommands,
  ...realFiles,
  ...keeping,
  links,
];
