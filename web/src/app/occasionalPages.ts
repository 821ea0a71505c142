/** Pages that few people open. The list of the files that each needs would otherwise weigh on every first visit. */
import type { Page } from '../router/router'

export const volunteers: Page = () => import('../phone/care/Volunteers.vue')
export const certificate: Page = () => import('../phone/care/Certificate.vue')
export const partyOffers: Page = () => import('../phone/party/Offers.vue')
export const office: Page = () => import('../pages/OfficePage.vue')
export const books: Page = () => import('../pages/BooksPage.vue')
export const election: Page = () => import('../pages/ElectionPage.vue')
export const gridLists: Page = () => import('../pages/GridLists.vue')
export const serviceCards: Page = () => import('../phone/care/ServiceCards.vue')
export const security: Page = () => import('../desk/accounts/Security.vue')
export const invitation: Page = () => import('../desk/accounts/Invitation.vue')
export const secondFactor: Page = () => import('../desk/accounts/SecondFactor.vue')
export const count: Page = () => import('../decisions/boxes/CountScreen.vue')
export const recount: Page = () => import('../decisions/recount/Recount.vue')
export const apply: Page = () => import('../phone/apply/ApplyPage.vue')
export const deskFrame: Page = () => import('../desk/frame/PhonePage.vue')
