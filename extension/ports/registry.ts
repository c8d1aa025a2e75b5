// Lists the commands that need real ports. A browser has none of them.
import type { Command } from '../commands/command.ts';
import { allowPort } from './allow-port.ts';
import type { DesktopApp } from './desktop-app.ts';
import { forwardPort } from './forward-port.ts';
import { openService } from './open-service.ts';
import { openTerminal } from './open-terminal.ts';
import { serve } from './serve.ts';
import { showForwards } from './show-forwards.ts';
import { unserve } from './unserve.ts';

export const portCommands: readonly Command<DesktopApp>[] = [
  openService,
  forwardPort,
  showForwards,
  openTerminal,
  serve,
  unserve,
  allowPort,
];
