import { exposeService } from '../../lab/worker-service.ts';
import { SearchService } from './search-service.ts';

exposeService(new SearchService());
