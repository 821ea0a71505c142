import { bilingual } from '../../../words/words'

const zh = {
  kinds: {
    move_in: '迁入',
    move_out: '迁出',
    birth: '出生',
    death: '去世',
    phone: '换号码',
    care_need: '关怀需求',
    vacancy: '房屋空置',
    household_move: '整户搬迁',
    sale: '房屋出售',
    inheritance: '房屋继承',
    new_head: '变更户主',
    door_number: '更正门牌',
  },
}

const en: typeof zh = {
  kinds: {
    move_in: 'Moved in',
    move_out: 'Moved out',
    birth: 'Birth',
    death: 'Death',
    phone: 'New number',
    care_need: 'Care need',
    vacancy: 'Empty flat',
    household_move: 'Household moved',
    sale: 'Flat sold',
    inheritance: 'Flat inherited',
    new_head: 'New head',
    door_number: 'Wrong door number',
  },
}

/** The names of the kinds of updates, which 待办 needs without the texts of their forms. */
export const t = bilingual(zh, en)
