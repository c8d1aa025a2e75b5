// The build replaces this file with one that loads the package ws at the first call (scripts/lib/lazy-bundles.mjs).
import { webSocketFrames } from './websocket-frames.ts';

export function loadWebSocketFrames(): typeof webSocketFrames {
  return webSocketFrames;
}
