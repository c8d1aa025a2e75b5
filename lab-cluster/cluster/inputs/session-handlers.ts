// What the client of a session gets from the cluster.
import type { ApiResponse } from '../../api/shared/requests/request.ts';
import type { ServerMessage } from '../../api/shared/requests/session.ts';
import type { NetFault } from '../../base/sim/sim.ts';

export interface SessionHandlers {
  /** The session is open if the response has the code 101. */
  readonly opened: (response: ApiResponse, fault?: NetFault) => void;
  readonly message: (message: ServerMessage) => void;
  /** Called once, also if no session was opened. */
  readonly closed: () => void;
}
