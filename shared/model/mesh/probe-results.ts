// The results of a TCP connection, for views and reports. `ProbeResult` in view.ts explains them.
export const probeResults = ['open', 'refused', 'timeout', 'no-route', 'no-name', 'failed'] as const;
