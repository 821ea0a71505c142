import { shallowRef, watch, type Ref } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { HomeDetails, PersonView } from '../../api/types'

const PERSON_ID = /^[\da-f]{8}-[\da-f]{4}-/
/** The home shown for an owner who lives in another community, whose household the user may not open. */
const NO_HOME: HomeDetails = { path: [], is_carer: false }

interface Subject {
  key: string
  details: HomeDetails
  person?: PersonView
}

async function loadSubject(key: string): Promise<Subject> {
  if (!PERSON_ID.test(key)) return { key, details: await api.get(url('/homes/details', { place: key })) }
  const [person, details] = await Promise.all([
    api.get(url('/people/{person_id}', { person_id: key })),
    api.get(url('/homes/details', { person_id: key })).catch(error => {
      if (error instanceof Problem && error.status === 404) return NO_HOME
      throw error
    }),
  ])
  return { key, person, details }
}

/** Load the person, household or building that `key` names, if any. Nothing of it is stored on the device. */
export function useSubject(key: Readonly<Ref<string>>) {
  const subject = shallowRef<Subject>()
  const loading = useAction({ concurrent: true })

  const refresh = () =>
    loading.run(async () => {
      const found = key.value ? await loadSubject(key.value) : undefined
      if (found?.key === key.value) subject.value = found
    })

  watch(
    key,
    () => {
      // Nobody may act on the previous person by mistake while the next one loads.
      subject.value = undefined
      void refresh()
    },
    { immediate: true },
  )
  return { subject, loading, refresh }
}
