import type { CitusCluster, CitusNode } from '@inorder/harness'

/** The nodes that store Inorder's tables. Writers, relays and consumers connect to these nodes. */
export interface Layout {
  readonly outboxes: readonly CitusNode[]
  readonly inbox: CitusNode
}

export const layouts = {
  coordinator: ({ coordinator }) => ({ outboxes: [coordinator], inbox: coordinator }),
  workers: ({ workers }) => ({ outboxes: workers, inbox: workers[1] }),
} satisfies Record<string, (citus: CitusCluster) => Layout>

export type LayoutName = keyof typeof layouts
