// Lists the commands that need real ports. A browser has none of them.
import { registryOf } from '../commands/command.ts';
import { allowPort } from './allow-port.ts';
import type { DesktopApp } from './desktop-app.ts';
import { forwardPort } from './forward-port.ts';
import { openService } from './open-service.ts';
import { openTerminal } from './open-terminal.ts';
import { serve } from './serve.ts';
import { showForwards } from './show-forwards.ts';
import { unserve } from './unserve.ts';

export const portCommands = registryOf<DesktopApp>([
  [openService, 'nothing'],
  [forwardPort, 'nothing'],
  [showForwards, 'nothing'],
  [openTerminal, 'nothing'],
  [serve, 'nothing'],
  [unserve, 'nothing'],
  [allowPort, 'nothing'],
]);
