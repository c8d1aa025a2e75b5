// The speeds that the view offers.
import type { Speed } from '../../lab-cluster/host/protocol.ts';

export const speeds: readonly Speed[] = [0.01, 0.1, 1, 10, 60, 1000, 'max'];

export function speedText(speed: Speed): string {
  return speed === 'max' ? speed : `${speed}×`;
}
