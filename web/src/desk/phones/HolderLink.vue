<script setup lang="ts">
import type { PhoneHolderView } from '../../api/types'
import RegisterLink from '../../district/RegisterLink.vue'
import { localized } from '../../words/words'
import { t } from './words'

/** A link to somebody's page in the register. */
defineProps<{ person: PhoneHolderView }>()
</script>

<template>
  <p>
    <RegisterLink :person="person.person_id">
      {{ person.name }} · {{ person.home ? localized(person.home) : t.elsewhere }}
    </RegisterLink>
  </p>
</template>
