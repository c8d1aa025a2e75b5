// Lists the commands of docker and podman, in the order of their help.
import type { DockerCommand } from '../command.ts';
import { load, save } from './archives.ts';
import { build } from './build.ts';
import { logs, ps, rm, stop } from './containers.ts';
import { history, images, inspect, rmi, tag } from './images.ts';
import { login, logout } from './login.ts';
import { exec, run } from './run.ts';
import { pull, push } from './transfers.ts';

export const commands: readonly DockerCommand[] = [
  build,
  images,
  inspect,
  history,
  tag,
  rmi,
  run,
  ps,
  logs,
  exec,
  stop,
  rm,
  save,
  load,
  login,
  logout,
  push,
  pull,
];
