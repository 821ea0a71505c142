import type { OrderPage, OrderView } from '../api/types'
import { named, words } from '../words/words'
import { nameOfCategory, type Classified } from './categoryName'
import { inOneLanguage } from './title'

/** Return what a case is called in lists and headings: its words, else its category. An unread report shows neither. */
export const caseTitle = (text: string | null | undefined, subject: Classified | null | undefined): string =>
  inOneLanguage(text ?? '') || nameOfCategory(subject) || words.unclassified

/** Return what an order is called in lists: its case's words, else its category. */
export const orderTitle = (order: OrderView, names: OrderPage['names']): string =>
  inOneLanguage(order.excerpt ?? '') || nameOfCategory(order, order.offered_at) || named(names, order.category)
