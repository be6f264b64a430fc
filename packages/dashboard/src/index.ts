export { createDashboard, type Dashboard } from './dashboard.ts'
export type { DashboardConsumer, DashboardOptions } from './options.ts'
