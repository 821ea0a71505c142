import type { VoteView } from '../../api/types'

/** The suffix of the code of an owners' rule that allows proxies. */
export const WITH_PROXIES = '.proxies'

/** Return whether this is an owners' vote whose convener allows proxies. */
export const hasOwnersProxies = ({ rule }: Pick<VoteView, 'rule'>): boolean => !!rule?.endsWith(WITH_PROXIES)
