import type { DiaryPage } from '../../api/types'

/** Return a page of the diary as it may stay on a device: without what is or was confidential. */
export const withoutConfidential = (page: DiaryPage): DiaryPage => ({
  ...page,
  items: page.items
    .filter(each => !each.confidential)
    .map(each => ({ ...each, earlier: each.earlier?.filter(version => !version.confidential) ?? [] })),
})
