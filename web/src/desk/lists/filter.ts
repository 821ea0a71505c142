import type { PersonFacts } from '../../api/types'
import type { CARE_NEEDS } from '../../care/facts/facts'

/** A filter as its fields hold it: an empty text stands for no condition. */
export interface FilterValues {
  place: string
  min_age: number | ''
  max_age: number | ''
  age_on: string
  sex: NonNullable<PersonFacts['sex']> | ''
  hukou: NonNullable<PersonFacts['hukou']> | ''
  tenure: NonNullable<PersonFacts['tenure']> | ''
  needs: typeof CARE_NEEDS
  any_need: boolean
  service: string
  approved: boolean | ''
}

export const emptyFilter = (): FilterValues => ({
  place: '',
  min_age: '',
  max_age: '',
  age_on: '',
  sex: '',
  hukou: '',
  tenure: '',
  needs: [],
  any_need: false,
  service: '',
  approved: '',
})

type Conditions = { [Field in keyof FilterValues]?: Exclude<FilterValues[Field], ''> }

/** Return the `PeopleFilter` of a request. */
export const toPeopleFilter = (values: FilterValues): Conditions =>
  Object.fromEntries(
    Object.entries(values).filter(([name, value]) => value !== '' && (name !== 'approved' || values.service)),
  )
