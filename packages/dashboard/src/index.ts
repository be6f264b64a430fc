export { createDashboard, type Dashboard } from './dashboard.ts'
export type { DashboardConsumer, DashboardOptions, DashboardOutbox } from './options.ts'
